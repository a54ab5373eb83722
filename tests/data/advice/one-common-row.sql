-- lesson: the-sum-that-was-checked-twice
-- lesson: a-stricter-level-a-new-overdraft
-- lesson: two-payments-one-balance
-- lesson: two-accounts-one-limit
-- One row that every writer updates first protects a rule about many rows, at every level.
-- mistake: UPDATE wallets SET version = version + 1 WHERE id = 1; => SELECT id FROM wallets WHERE id = 1 FOR UPDATE;
CREATE TABLE wallets (id INT PRIMARY KEY, version INT NOT NULL);
INSERT INTO wallets VALUES (1, 0);
CREATE TABLE ledger (id INT PRIMARY KEY, amount INT NOT NULL);
INSERT INTO ledger VALUES (1, 100);

-- transaction: withdraw(request, amount)
BEGIN;
UPDATE wallets SET version = version + 1 WHERE id = 1;
SELECT SUM(amount) INTO :balance FROM ledger;
IF :balance < :amount THEN ROLLBACK; RETURN; END IF;
INSERT INTO ledger VALUES (:request, -:amount);
COMMIT;

-- run: withdraw(2, 80)
-- run: withdraw(3, 70)

-- never: overdraft
SELECT * FROM wallets WHERE (SELECT SUM(amount) FROM ledger) < 0;
