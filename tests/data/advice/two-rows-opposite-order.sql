-- lesson: two-rows-opposite-order
-- says: ORDER BY id FOR UPDATE
-- mistake: SELECT id FROM accounts WHERE id IN (:payer, :payee) ORDER BY id FOR UPDATE; => SELECT 1;
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100), (2, 100);

-- transaction: transfer(payer, payee)
BEGIN;
SELECT id FROM accounts WHERE id IN (:payer, :payee) ORDER BY id FOR UPDATE;
UPDATE accounts SET balance = balance - 10 WHERE id = :payer;
UPDATE accounts SET balance = balance + 10 WHERE id = :payee;
COMMIT;

-- run: transfer(1, 2)
-- run: transfer(2, 1)

-- never: money_lost
SELECT * FROM accounts WHERE (SELECT SUM(balance) FROM accounts) <> 200;
