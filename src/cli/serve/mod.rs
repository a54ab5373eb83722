//! `serve`: simulated servers in real time, for any client.

mod memcached;
mod redis;

use std::time::{Duration, SystemTime, UNIX_EPOCH};

pub use memcached::serve_memcached_on;
pub use redis::serve_redis_on;

/// The time after which a silent client is dropped. Clients may keep an idle connection for minutes.
const PATIENCE: Duration = Duration::from_secs(600);
/// The size of the read buffer, in bytes.
const INPUT_BUFFER: usize = 16 * 1024;

fn unix_ms() -> u64 {
    let since_1970 = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since_1970.as_millis()).unwrap_or(u64::MAX)
}
