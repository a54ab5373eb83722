-- lesson: the-row-that-stayed
-- Two workers have found the lock stale, and both take it over.
-- mistake:  AND version = :version; => ;
CREATE TABLE locks (id INT PRIMARY KEY, owner VARCHAR(20) NOT NULL, version INT NOT NULL);
CREATE TABLE holders (worker VARCHAR(20) PRIMARY KEY);
INSERT INTO locks VALUES (42, 'dead', 1);

-- transaction: take_over(worker)
SELECT owner, version INTO :owner, :version FROM locks WHERE id = 42;
IF :owner <> 'dead' THEN RETURN; END IF;
UPDATE locks SET owner = :worker, version = version + 1 WHERE id = 42 AND version = :version;
IF ROW_COUNT() = 1 THEN INSERT INTO holders VALUES (:worker); END IF;

-- run: take_over('a')
-- run: take_over('b')

-- never: two_holders
SELECT * FROM locks WHERE (SELECT COUNT(*) FROM holders) > 1;
