//! The letters that stand for machines on small discs, and the two lines of a long name.

use faultline_arenas::card::Machine;

/// The signs that part the words of a name.
const GAPS: [char; 4] = ['-', '_', ' ', '.'];
/// The length from which a name without a gap is too long to shrink into one line.
const LONG_WORD: usize = 13;

/// Returns the letter that distinguishes one of our nodes from others of its kind: `replica-b` is B.
fn initial(name: &str) -> String {
    upper(name.rsplit('-').find_map(|word| word.chars().find(|sign| *sign != '(')))
}

fn upper(letter: Option<char>) -> String {
    letter.unwrap_or('?').to_ascii_uppercase().into()
}

/// Chooses each node's letter from its `shown` name, so that no two of a kind have the same.
///
/// It is the start of the name's last word, or else the first place at which the names all differ. If there is no
/// such place, the letters are those of the names in scripts.
pub fn initials(shown: &[String], in_scripts: &[String], kinds: &[Machine]) -> Vec<String> {
    let of_node = |(node, kind): (usize, &Machine)| {
        let peers = Vec::from_iter((0..kinds.len()).filter(|peer| kinds[*peer] == *kind));
        let tells_apart = |letter: &dyn Fn(&str) -> String| {
            let letters = Vec::from_iter(peers.iter().map(|peer| letter(&shown[*peer])));
            let is_new = |(nth, one): (usize, &String)| {
                // A digit would read as a count, unless it is the machine's number.
                let is_stray = one.parse::<u8>().is_ok() && !shown[peers[nth]].ends_with(one);
                one != "?" && !is_stray && !letters[..nth].contains(one)
            };
            letters.iter().enumerate().all(is_new).then(|| letter(&shown[node]))
        };
        let at = |place: usize| {
            tells_apart(&|name| upper(name.chars().nth(place).filter(|it| it.is_alphanumeric())))
        };
        let found = tells_apart(&initial).or_else(|| (0..shown[node].len()).find_map(at));
        found.unwrap_or_else(|| initial(&in_scripts[node]))
    };
    kinds.iter().enumerate().map(of_node).collect()
}

/// Parts a name near its middle, before a gap or a capital if it has one: `redis` and `-1`. Returns `None` for a short word.
pub(super) fn two_lines(name: &str) -> Option<(&str, &str)> {
    let begins_word = |letter: char| GAPS.contains(&letter) || letter.is_ascii_uppercase();
    let gaps = name.match_indices(begins_word).map(|(at, _)| at).filter(|at| *at > 0);
    let is_even = |at: &usize| *at < LONG_WORD + 2 && name.len() - at < LONG_WORD + 2;
    let middle = || {
        let count = name.chars().count();
        (name.len() >= LONG_WORD).then(|| name.char_indices().nth(count / 2))?.map(|(at, _)| at)
    };
    let at = gaps.filter(is_even).min_by_key(|at| at.abs_diff(name.len() / 2)).or_else(middle)?;
    Some((&name[..at], name[at..].trim_start()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn letters(shown: [&str; 2]) -> Vec<String> {
        let ours = ["worker-a", "worker-b"].map(str::to_owned);
        initials(&shown.map(str::to_owned), &ours, &[Machine::Worker; 2])
    }

    #[test]
    fn two_machines_of_a_kind_never_share_their_letter() {
        assert_eq!(letters(["worker-a", "worker-b"]), ["A", "B"]);
        assert_eq!(letters(["pay-7f9c", "pay-2d41"]), ["F", "D"]);
        assert_eq!(letters(["pay-01", "pay-02"]), ["1", "2"]);
        assert_eq!(letters(["east pod", "west pod"]), ["E", "W"]);
        assert_eq!(letters(["支付一号", "支付二号"]), ["一", "二"]);
        assert_eq!(letters(["pay", "pay!"]), ["A", "B"]);
    }

    #[test]
    fn a_long_name_is_parted_near_its_middle() {
        assert_eq!(two_lines("memcached-b"), Some(("memcached", "-b")));
        assert_eq!(two_lines("payment-service-7f9c"), Some(("payment", "-service-7f9c")));
        assert_eq!(two_lines("PaymentOrchestrator"), Some(("Payment", "Orchestrator")));
        assert_eq!(two_lines("paymentorchestrator"), Some(("paymentor", "chestrator")));
        assert_eq!(two_lines("coordinator"), None);
    }
}
