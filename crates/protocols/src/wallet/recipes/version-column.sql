-- Optimistic locking: the UPDATE finds its row only if nobody has changed it since the read.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL, version INT NOT NULL);
CREATE TABLE payouts (id INT PRIMARY KEY, amount INT NOT NULL);
INSERT INTO accounts VALUES (1, 100, 1);

-- transaction: withdraw(request, amount)
BEGIN;
SELECT balance, version INTO :balance, :version
  FROM accounts WHERE id = 1;
IF :balance < :amount THEN ROLLBACK; RETURN; END IF;
UPDATE accounts SET balance = balance - :amount,
  version = version + 1
  WHERE id = 1 AND version = :version;
IF NOT FOUND THEN ROLLBACK; RETURN; END IF;
INSERT INTO payouts VALUES (:request, :amount);
COMMIT;

-- run: withdraw(1, 80)
-- run: withdraw(2, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
-- never: lost_update
SELECT * FROM accounts
WHERE balance + (SELECT COALESCE(SUM(amount), 0) FROM payouts) <> 100;
