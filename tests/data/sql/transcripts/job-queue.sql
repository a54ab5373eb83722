CREATE TABLE jobs (id INT PRIMARY KEY, worker INT);
INSERT INTO jobs VALUES (1, 0), (2, 0);
-- transaction: claim(worker)
UPDATE jobs SET worker = :worker
WHERE id = (SELECT id FROM jobs WHERE worker = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED);
-- run: claim(1)
-- run: claim(2)
