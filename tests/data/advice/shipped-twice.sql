-- lesson: shipped-twice
-- says: (status = 'open' OR status = 'processing')
-- mistake: (status = 'open' OR status = 'processing') => status = 'open'
-- mistake: (status = 'open' OR status = 'processing') => status <> ''
CREATE TABLE orders (id INT PRIMARY KEY, status VARCHAR(20) NOT NULL);
CREATE TABLE events (id VARCHAR(20) PRIMARY KEY);
CREATE TABLE parcels (event VARCHAR(20) PRIMARY KEY);
INSERT INTO orders VALUES (42, 'open');

-- transaction: processing(event)
BEGIN;
INSERT INTO events VALUES (:event);
UPDATE orders SET status = 'processing' WHERE id = 42 AND status = 'open';
COMMIT;

-- transaction: paid(event)
BEGIN;
INSERT INTO events VALUES (:event);
UPDATE orders SET status = 'paid' WHERE (status = 'open' OR status = 'processing') AND id = 42;
IF ROW_COUNT() = 1 THEN INSERT INTO parcels VALUES (:event); END IF;
COMMIT;

-- run: processing('processing')
-- run: paid('paid')
-- run: paid('return page')

-- never: paid_without_parcel
SELECT * FROM events WHERE id = 'paid' AND (SELECT COUNT(*) FROM parcels) = 0;
-- never: shipped_twice
SELECT * FROM orders WHERE (SELECT COUNT(*) FROM parcels) > 1;
