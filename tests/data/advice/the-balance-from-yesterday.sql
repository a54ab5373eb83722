-- lesson: the-balance-from-yesterday
-- lesson: double-spend
-- lesson: two-payments-one-balance
-- says: UPDATE accounts SET balance = balance - :x WHERE id = :id AND balance >= :x
-- mistake:  AND balance >= :x; => ;
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(id, x)
UPDATE accounts SET balance = balance - :x WHERE id = :id AND balance >= :x;

-- run: withdraw(1, 80)
-- run: withdraw(1, 70)

-- never: overdraft
SELECT * FROM accounts WHERE balance < 0;
