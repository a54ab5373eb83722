-- The row is locked when it is read.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
CREATE TABLE payouts (id INT PRIMARY KEY, amount INT NOT NULL);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(request, amount)
BEGIN;
SELECT balance INTO :balance FROM accounts WHERE id = 1 FOR UPDATE;
IF :balance < :amount THEN ROLLBACK; RETURN; END IF;
UPDATE accounts SET balance = :balance - :amount WHERE id = 1;
INSERT INTO payouts VALUES (:request, :amount);
COMMIT;

-- run: withdraw(1, 80)
-- run: withdraw(2, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
-- never: lost_update
SELECT * FROM accounts
WHERE balance + (SELECT COALESCE(SUM(amount), 0) FROM payouts) <> 100;
