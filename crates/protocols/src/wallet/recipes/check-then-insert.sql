-- The same request comes twice, as after a time-out.
-- FOR UPDATE finds no row to lock.
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
CREATE TABLE payouts (
  id SERIAL PRIMARY KEY, -- postgres
  id INT AUTO_INCREMENT PRIMARY KEY, -- mysql
  request INT NOT NULL,
  amount INT NOT NULL
);
CREATE INDEX payouts_request ON payouts (request);
INSERT INTO accounts VALUES (1, 100);

-- transaction: withdraw(request, amount)
BEGIN;
SELECT id INTO :seen FROM payouts WHERE request = :request FOR UPDATE;
IF :seen IS NOT NULL THEN ROLLBACK; RETURN; END IF;
INSERT INTO payouts (request, amount) VALUES (:request, :amount);
UPDATE accounts SET balance = balance - :amount WHERE id = 1;
COMMIT;

-- run: withdraw(7, 30)
-- run: withdraw(7, 30)

-- never: paid_twice
SELECT * FROM accounts WHERE balance < 70;
