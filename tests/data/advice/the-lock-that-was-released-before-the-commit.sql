-- lesson: the-lock-that-was-released-before-the-commit
-- The lease has expired, so the lock keeps nobody out. A reply was lost, so one request comes twice.
-- mistake: INSERT INTO payouts VALUES (:request, :amount); => SELECT 1;
-- mistake:  AND balance >= :amount; => ;
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
CREATE TABLE payouts (id INT PRIMARY KEY, amount INT NOT NULL);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(request, amount)
BEGIN;
UPDATE accounts SET balance = balance - :amount WHERE id = 1 AND balance >= :amount;
IF ROW_COUNT() = 0 THEN ROLLBACK; RETURN; END IF;
INSERT INTO payouts VALUES (:request, :amount);
COMMIT;

-- run: withdraw(1, 30)
-- run: withdraw(1, 30)
-- run: withdraw(2, 80)

-- never: overdraft_or_debited_twice
SELECT * FROM accounts WHERE balance < 0 OR balance = 40;
