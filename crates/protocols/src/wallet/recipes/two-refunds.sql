-- Refunds may not exceed their payment. Each one sums those before it.
CREATE TABLE payments (id INT PRIMARY KEY, amount INT NOT NULL);
CREATE TABLE refunds (id INT PRIMARY KEY, payment INT, amount INT NOT NULL);
CREATE INDEX refunds_payment ON refunds (payment);
INSERT INTO payments VALUES (1, 100);

-- transaction: refund(request, amount)
BEGIN;
SELECT amount INTO :paid FROM payments WHERE id = 1;
SELECT COALESCE(SUM(amount), 0) INTO :refunded FROM refunds WHERE payment = 1;
IF :refunded + :amount > :paid THEN ROLLBACK; RETURN; END IF;
INSERT INTO refunds VALUES (:request, 1, :amount);
COMMIT;

-- run: refund(1, 100)
-- run: refund(2, 100)

-- never: paid_twice
SELECT payment FROM refunds GROUP BY payment HAVING SUM(amount) > 100;
