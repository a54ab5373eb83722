//! Reads what a script expects of its run.

use faultline_arenas::ledger::{Cents, Verdict};

use super::Expectation;
use super::error::{ScriptError, Want};
use super::phrase::{ParseResult, Phrase};

pub(super) fn expectation_line(mut phrase: Phrase<'_, '_>) -> ParseResult<Expectation> {
    phrase.words.take();
    let expectation = match phrase.words.peek_text() {
        "" => return Err(phrase.words.expected(Want::Expectation)),
        "order" => charged(&mut phrase)?,
        "balance" => balance(&mut phrase)?,
        "fingerprint" => fingerprint(&mut phrase)?,
        // A law's name contains `_`, a node's name does not.
        word if word.contains('_') || phrase.vocabulary.law(word).is_ok() => law(&mut phrase)?,
        _ => happens(&mut phrase)?,
    };
    phrase.words.end()?;
    Ok(expectation)
}

/// Reads `order 42 charged 2 times`.
fn charged(phrase: &mut Phrase<'_, '_>) -> ParseResult<Expectation> {
    phrase.words.take();
    let word = phrase.words.word(Want::Number)?;
    let order = phrase.vocabulary.order(word.text).map_err(|kind| phrase.words.fail_back(kind))?;
    if !phrase.words.take_if("charged") {
        return Err(phrase.words.expected(Want::Charged));
    }
    Ok(Expectation::Charged(order, times(phrase)?))
}

/// Reads `2 times`.
fn times(phrase: &mut Phrase<'_, '_>) -> Result<u32, ScriptError> {
    let number = phrase.number(0, u64::from(u32::MAX))?;
    if !phrase.words.take_if("times") && !phrase.words.take_if("time") {
        return Err(phrase.words.expected(Want::Times));
    }
    Ok(u32::try_from(number).unwrap_or(u32::MAX))
}

/// Reads `balance alice 400.00`.
fn balance(phrase: &mut Phrase<'_, '_>) -> ParseResult<Expectation> {
    phrase.words.take();
    let word = phrase.words.word(Want::Account)?;
    let owner = phrase.vocabulary.account(word.text);
    let owner = owner.map_err(|kind| phrase.words.fail_back(kind))?;
    let amount =
        cents(phrase.words.peek_text()).ok_or_else(|| phrase.words.expected(Want::Amount))?;
    phrase.words.take();
    Ok(Expectation::Balance(owner, amount))
}

/// Reads `400.00`, `400` or `-5.00`.
fn cents(text: &str) -> Option<Cents> {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let (sign, amount) = text.strip_prefix('-').map_or((1, text), |amount| (-1, amount));
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, "00"));
    if !digits(whole) || !digits(fraction) || fraction.len() != 2 {
        return None;
    }
    let whole = whole.parse::<i64>().ok()?.checked_mul(100)?;
    Some(Cents(sign * whole.checked_add(fraction.parse().ok()?)?))
}

/// Reads `fingerprint 0123456789abcdef`.
fn fingerprint(phrase: &mut Phrase<'_, '_>) -> ParseResult<Expectation> {
    phrase.words.take();
    let text = phrase.words.peek_text();
    let is_hex = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let number = match u64::from_str_radix(text, 16) {
        Ok(number) if is_hex => number,
        _ => return Err(phrase.words.expected(Want::Fingerprint)),
    };
    phrase.words.take();
    Ok(Expectation::Fingerprint(number))
}

/// Reads `worker-a acquires` or `worker-a acquires 2 times`.
fn happens(phrase: &mut Phrase<'_, '_>) -> ParseResult<Expectation> {
    let (node, verb) = (phrase.node()?, phrase.verb()?);
    let times = if phrase.words.peek().is_some() { Some(times(phrase)?) } else { None };
    Ok(Expectation::Happens { node, verb, times })
}

/// Reads `an_order_is_charged_once broken`.
fn law(phrase: &mut Phrase<'_, '_>) -> ParseResult<Expectation> {
    let word = phrase.words.word(Want::Expectation)?;
    let law = phrase.vocabulary.law(word.text).map_err(|kind| phrase.words.fail_back(kind))?;
    let verdict = match phrase.words.peek_text() {
        "holds" => Verdict::Holds,
        "broken" => Verdict::Broken,
        "undecided" => Verdict::Undecided,
        _ => return Err(phrase.words.expected(Want::Verdict)),
    };
    phrase.words.take();
    Ok(Expectation::Law(law, verdict))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn money_is_read_to_the_cent() {
        assert_eq!(cents("400.00"), Some(Cents(40_000)));
        assert_eq!(cents("400"), Some(Cents(40_000)));
        assert_eq!(cents("-0.05"), Some(Cents(-5)));
        for bad in ["", "-", ".50", "1.5", "1.234", "1e3", "--1", "99999999999999999999"] {
            assert_eq!(cents(bad), None, "{bad}");
        }
    }
}
