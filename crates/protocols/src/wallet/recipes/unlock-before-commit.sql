-- A lock outside the database, taken and released inside the transaction.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(request, amount)
BEGIN;
CALL redis_lock('wallet:1');
SELECT balance INTO :balance FROM accounts WHERE id = 1;
IF :balance < :amount THEN
  CALL redis_unlock('wallet:1');
  ROLLBACK; RETURN;
END IF;
UPDATE accounts SET balance = balance - :amount WHERE id = 1;
CALL redis_unlock('wallet:1');
COMMIT;

-- run: withdraw(1, 80)
-- run: withdraw(2, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
