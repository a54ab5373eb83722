CREATE TABLE accounts (id INT PRIMARY KEY, balance NUMERIC(12, 2) NOT NULL);
INSERT INTO accounts VALUES (1, 100.00);

-- transaction: withdraw(amount)
BEGIN;
SELECT balance INTO :balance FROM accounts WHERE id = 1;
IF :balance < :amount THEN ROLLBACK; RETURN; END IF;
UPDATE accounts SET balance = balance - :amount WHERE id = 1;
COMMIT;

-- run: withdraw(80)
-- run: withdraw(70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
