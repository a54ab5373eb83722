//! What the Playground's home says about a protocol, and which ones a query finds.

use faultline_arenas::descriptor::Guarantee;
use faultline_engine::catalog::{self, Entry};
use faultline_player::base::route::find_protocol;

use crate::page::sections::learn::find::Found;

pub(super) fn guarantee(entry: &Entry) -> Option<&'static Guarantee> {
    entry.descriptor().guarantee.as_ref()
}

/// Lists the protocols that a query finds, and unless it is a product's name, those of its best lessons.
pub(super) fn protocols_in(found: &Found) -> Vec<&'static Entry> {
    let nearest = found.nearest.iter().filter_map(|(nearest, _)| find_protocol(nearest.protocol));
    let mut all: Vec<_> = nearest.chain(found.protocols.iter().map(|(entry, _)| *entry)).collect();
    if found.nearest.is_empty() && !found.is_weak {
        all.extend(found.lessons.iter().take(3).map(|found| found.lesson.subject().entry));
    }
    catalog::all().filter(|entry| all.iter().any(|other| std::ptr::eq(*entry, *other))).collect()
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog::Setup;
    use faultline_engine::words::Lang;
    use faultline_lessons::drafts::with_all_fixes;
    use faultline_player::base::message::PageMessage;
    use faultline_player::player::free_play;
    use faultline_player::player::free_play::moves::FreePlayMessage;
    use faultline_player::player::run::Run;

    use super::*;
    use crate::page::sections::playground::PlaygroundMessage;
    use crate::page::shell::state::State;

    #[test]
    fn every_protocol_has_one_line_on_its_guarantee() {
        for entry in catalog::all() {
            let text = guarantee(entry).expect(entry.id).text;
            assert!(text.say(Lang::En).len() <= 90, "{} needs more than a line", entry.id);
            assert!(text.say(Lang::Zh).ends_with('。'), "{} lacks its Chinese", entry.id);
        }
    }

    #[test]
    fn a_protocol_reopens_as_it_was_left_and_its_defaults_open_beside_that() {
        let mut page = State::new(Lang::En, true);
        page.send(FreePlayMessage::BeginAgain);
        let without_fencing = page.run().clone();
        let reopens = |page: &mut State, run: &Run| {
            for detour in ["playground", "playground/agree/raft", "learn"] {
                page.send(PageMessage::Follow(detour.into()));
                page.send(PageMessage::Follow("playground/lock/redis".into()));
                assert!(page.shows_player() && page.run().is(run), "after {detour}");
            }
        };
        reopens(&mut page, &without_fencing);

        page.send(FreePlayMessage::OpenProtocol("lock/redis".into()));
        let with_defaults = page.run().clone();
        assert!(with_defaults.look().setup().settings.changed().is_empty());
        reopens(&mut page, &with_defaults);

        page.send(PlaygroundMessage::Resume(page.cx.runs.id_of(&without_fencing).unwrap()));
        reopens(&mut page, &without_fencing);
    }

    #[test]
    fn a_protocol_opens_with_every_fix_on_and_with_ordinary_amounts() {
        for entry in catalog::all() {
            let opening = free_play::defaults(entry);
            assert!(with_all_fixes(&opening) == opening, "{}", entry.id);
            assert_eq!(
                opening.settings.get("funds"),
                Setup::of(entry).settings.get("funds"),
                "{}",
                entry.id
            );
        }
    }
}
