CREATE TABLE rooms (id INT PRIMARY KEY);
INSERT INTO rooms VALUES (7);
CREATE TABLE bookings (id INT PRIMARY KEY, room INT);
-- transaction: book(id)
BEGIN;
SELECT id FROM rooms WHERE id = 7 FOR UPDATE NOWAIT;
SELECT COUNT(*) INTO :n FROM bookings WHERE room = 7;
IF :n = 0 THEN INSERT INTO bookings VALUES (:id, 7); END IF;
COMMIT;
-- run: book(1)
-- run: book(2)
