-- Two customers pay each other.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100), (2, 100);

-- transaction: transfer(payer, payee, amount)
BEGIN;
UPDATE accounts SET balance = balance - :amount
  WHERE id = :payer AND balance >= :amount;
IF NOT FOUND THEN ROLLBACK; RETURN; END IF;
UPDATE accounts SET balance = balance + :amount WHERE id = :payee;
COMMIT;

-- run: transfer(1, 2, 80)
-- run: transfer(2, 1, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
-- never: lost_update
SELECT SUM(balance) FROM accounts HAVING SUM(balance) <> 200;
