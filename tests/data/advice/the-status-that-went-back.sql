-- lesson: the-status-that-went-back
-- mistake:  AND status = 'open'; => ;
CREATE TABLE orders (id INT PRIMARY KEY, status VARCHAR(20) NOT NULL, was_paid INT NOT NULL);
INSERT INTO orders VALUES (42, 'open', 0);

-- transaction: processing(id)
UPDATE orders SET status = 'processing' WHERE id = :id AND status = 'open';

-- transaction: paid(id)
UPDATE orders SET status = 'paid', was_paid = 1 WHERE id = :id AND status IN ('open', 'processing');

-- run: processing(42)
-- run: paid(42)

-- never: went_back
SELECT * FROM orders WHERE was_paid = 1 AND status <> 'paid';
