-- A lock outside the database, around the whole transaction.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(request, amount)
CALL redis_lock('wallet:1');
BEGIN;
SELECT balance INTO :balance FROM accounts WHERE id = 1;
IF :balance < :amount THEN ROLLBACK; CALL redis_unlock('wallet:1'); RETURN; END IF;
UPDATE accounts SET balance = balance - :amount WHERE id = 1;
COMMIT;
CALL redis_unlock('wallet:1');

-- run: withdraw(1, 80)
-- run: withdraw(2, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
