//! The sentence that opens a talk. `setups.txt` has the words; it is here so that only the worker carries them.

use faultline_engine::catalog::Setup;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::text::{fill, push_value};

const OUR_SETUP: Text = Text::new("Our setup: {}.", "我们的系统：{}。");

/// Says how the system works. A protocol without a line in `setups.txt` is only named.
pub(super) fn sentence(lang: Lang, setup: &Setup) -> String {
    let named = || narrate::protocol_title(lang, setup.entry.arena, setup.entry.id).to_owned();
    let clause = template(lang, setup).map_or_else(named, |text| with_values(lang, text, setup));
    fill(OUR_SETUP.say(lang), &[clause])
}

/// Lists the lines of `setups.txt`: the protocol with its conditions, and the words.
fn lines() -> impl Iterator<Item = (&'static str, Text)> {
    include_str!("setups.txt").lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let (head, words) = line.split_once(" => ")?;
        let (english, chinese) = words.split_once(" // ")?;
        Some((head, Text::new(english, chinese)))
    })
}

fn template(lang: Lang, setup: &Setup) -> Option<&'static str> {
    let protocol = format!("{}/{}", setup.entry.arena.id, setup.entry.id);
    let holds = |word: &str| match word.split_once('=') {
        Some((name, value)) => setup.settings.get(name).is_some_and(|set| set.to_string() == value),
        None => word == protocol,
    };
    lines().find(|(head, _)| head.split(' ').all(holds)).map(|(_, words)| words.say(lang))
}

/// Replaces each `{setting}` by its value.
fn with_values(lang: Lang, mut rest: &str, setup: &Setup) -> String {
    let mut filled = String::new();
    while let Some((before, after)) = rest.split_once('{')
        && let Some((name, after)) = after.split_once('}')
    {
        let value = setup.settings.get(name).map(|value| narrate::value(lang, &value));
        rest = push_value(&mut filled, before, &value.unwrap_or_default(), after);
    }
    filled + rest
}

#[cfg(test)]
mod tests {
    use faultline_engine::Script;

    use super::*;

    fn setup(script: &str) -> Setup {
        Script::parse(script).unwrap_or_else(|why| panic!("{script}: {why}")).setup
    }

    #[test]
    fn the_sentence_follows_the_settings() {
        let incident = setup("run lock/redisson\nset lease 10s\nset watchdog off");
        assert_eq!(
            sentence(Lang::En, &incident).replace('\u{a0}', " "),
            "Our setup: 2 workers charge orders under a Redisson lock with a fixed lease of 10 s."
        );
    }

    #[test]
    fn every_line_can_be_chosen_and_names_only_settings_of_its_protocol() {
        for (head, words) in lines() {
            let setup = setup(&format!("run {}", head.replace(' ', "\nset ")));
            // An earlier line may be about the defaults, and this one about another value.
            let mut setups = vec![setup.clone()];
            for switch in setup.entry.knobs.switches {
                for value in switch.values {
                    let mut other = setup.clone();
                    other.settings.set(switch.name, value.name).unwrap();
                    setups.push(other);
                }
            }
            for lang in Lang::ALL {
                let is_chosen = |setup| template(lang, setup) == Some(words.say(lang));
                assert!(setups.iter().any(is_chosen), "{head}");
                for (name, _) in words.say(lang).split('{').filter_map(|rest| rest.split_once('}'))
                {
                    assert!(setup.settings.get(name).is_some(), "{head}: {name}");
                }
            }
        }
    }
}
