//! Formats numbers with integers: formatting floats would add more code than this whole module.

/// Formats `value` with its last `places` digits as decimals, without trailing zeros: `decimal(1250, 3)` is `1.25`.
pub fn decimal(value: i64, places: u32) -> String {
    // Build the digits in reverse. A frame has hundreds of numbers, and `format!` is several times slower.
    let (mut rest, mut place) = (value.unsigned_abs(), 0);
    let mut text = Vec::with_capacity(8);
    while rest > 0 || place <= places {
        if place == places && !text.is_empty() {
            text.push(b'.');
        }
        let digit = (rest % 10) as u8;
        if digit > 0 || place >= places || !text.is_empty() {
            text.push(b'0' + digit);
        }
        rest /= 10;
        place += 1;
    }
    if value < 0 {
        text.push(b'-');
    }
    text.reverse();
    String::from_utf8(text).unwrap_or_default()
}

/// Formats a length with at most one decimal.
pub fn tenths(length: f64) -> String {
    decimal((length * 10.0).round() as i64, 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_end_where_their_digits_end() {
        assert_eq!(decimal(1_250, 3), "1.25");
        assert_eq!(decimal(2_000, 3), "2");
        assert_eq!(decimal(7, 3), "0.007");
        assert_eq!(decimal(100, 0), "100");
        assert_eq!(decimal(-10_050, 3), "-10.05");
        assert_eq!(tenths(-0.04), "0");
        assert_eq!(tenths(-12.34), "-12.3");
        assert_eq!(tenths(0.96), "1");
    }
}
