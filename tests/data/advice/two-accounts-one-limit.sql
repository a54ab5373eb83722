-- lesson: two-accounts-one-limit
-- lesson: double-spend
-- mistake:  FOR UPDATE; => ;
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 50), (2, 50);

-- transaction: withdraw(id, amount)
BEGIN;
SELECT balance INTO :one FROM accounts WHERE id = 1 FOR UPDATE;
SELECT balance INTO :other FROM accounts WHERE id = 2 FOR UPDATE;
IF :one + :other < :amount THEN ROLLBACK; RETURN; END IF;
UPDATE accounts SET balance = balance - :amount WHERE id = :id;
COMMIT;

-- run: withdraw(1, 80)
-- run: withdraw(2, 70)

-- never: over_the_limit
SELECT * FROM accounts WHERE (SELECT SUM(balance) FROM accounts) < 0;
