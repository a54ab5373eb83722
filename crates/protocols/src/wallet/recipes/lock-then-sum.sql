-- The wallet's row is locked but never changed.
CREATE TABLE wallets (id INT PRIMARY KEY, frozen INT NOT NULL);
INSERT INTO wallets VALUES (1, 0);
CREATE TABLE ledger (
  id INT PRIMARY KEY, account INT NOT NULL, amount INT NOT NULL
);
CREATE INDEX ledger_account ON ledger (account);
INSERT INTO ledger VALUES (1, 1, 100), (2, 2, 100), (3, 3, 100), (4, 4, 100);

-- transaction: withdraw(request, amount)
BEGIN;
SELECT id FROM wallets WHERE id = 1 FOR UPDATE;
SELECT SUM(amount) INTO :balance FROM ledger WHERE account = 1;
IF :balance < :amount THEN ROLLBACK; RETURN; END IF;
INSERT INTO ledger VALUES (:request, 1, -:amount);
COMMIT;

-- run: withdraw(11, 80)
-- run: withdraw(12, 70)

-- never: overdraft
SELECT account FROM ledger GROUP BY account HAVING SUM(amount) < 0;
