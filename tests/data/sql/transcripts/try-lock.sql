CREATE TABLE bookings (id INT PRIMARY KEY, room INT);
-- transaction: book(id)
BEGIN;
SELECT pg_try_advisory_xact_lock(7) INTO :got;
IF NOT :got THEN RETURN; END IF;
SELECT COUNT(*) INTO :n FROM bookings WHERE room = 7;
IF :n = 0 THEN INSERT INTO bookings VALUES (:id, 7); END IF;
COMMIT;
-- run: book(1)
-- run: book(2)
