//! Times to live as commands give them: in seconds or milliseconds, from now or as a date.

use faultline_resp::{Bytes, Reply};

use super::database::Database;
use super::integer::integer;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// Seconds from now.
    Ex,
    /// Milliseconds from now.
    Px,
    /// Seconds since 1970.
    ExAt,
    /// Milliseconds since 1970.
    PxAt,
}

impl Form {
    const ALL: [(&'static str, Self); 4] =
        [("EX", Self::Ex), ("PX", Self::Px), ("EXAT", Self::ExAt), ("PXAT", Self::PxAt)];

    pub(super) fn named(option: &Bytes) -> Option<Self> {
        Self::ALL.into_iter().find(|(name, _)| option.is_option(name)).map(|(_, form)| form)
    }

    fn is_in_seconds(self) -> bool {
        matches!(self, Self::Ex | Self::ExAt)
    }
}

/// Converts an expiry argument to milliseconds from now, which are negative for a timestamp in the past. Fails with an
/// error that names `command` if `amount` is not positive or is too large.
pub(super) fn lifetime_ms(
    form: Form,
    amount: &Bytes,
    database: &Database<'_>,
    command: &str,
) -> Result<i64, Reply> {
    if integer(amount)? <= 0 {
        return Err(Reply::invalid_expire_time(command));
    }
    signed_lifetime_ms(form, amount, database, command)
}

/// Converts an expiry argument to milliseconds from now. Unlike `lifetime_ms`, accepts zero and negative amounts.
pub(super) fn signed_lifetime_ms(
    form: Form,
    amount: &Bytes,
    database: &Database<'_>,
    command: &str,
) -> Result<i64, Reply> {
    let scale = if form.is_in_seconds() { 1000 } else { 1 };
    let ms =
        integer(amount)?.checked_mul(scale).ok_or_else(|| Reply::invalid_expire_time(command))?;
    match form {
        Form::Ex | Form::Px => {
            check_deadline_fits(ms, database, command)?;
            Ok(ms)
        }
        Form::ExAt | Form::PxAt => {
            let now = database.unix_ms().ok_or_else(|| {
                Reply::error(
                    "expiry at a date is not modelled by Faultline here: use EX, PX or EXPIRE",
                )
            })?;
            Ok(ms.saturating_sub(now))
        }
    }
}

/// Fails if the deadline would overflow a signed 64-bit Unix time, as Redis does. Without a wall clock, the current
/// time counts as 0, which hardly changes the limit of 292 million years.
fn check_deadline_fits(
    ms_from_now: i64,
    database: &Database<'_>,
    command: &str,
) -> Result<(), Reply> {
    match ms_from_now.checked_add(database.unix_ms().unwrap_or(0)) {
        Some(_) => Ok(()),
        None => Err(Reply::invalid_expire_time(command)),
    }
}
