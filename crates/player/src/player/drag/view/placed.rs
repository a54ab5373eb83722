//! Shows where a fault is in the run: a button that names the spot and picks the fault up, and a
//! hint if a neighbouring spot would do harm.

use std::rc::Rc;

use faultline_engine::explain::weak_spots::SpotTarget;
use faultline_engine::words::Text;
use yew::prelude::*;

use crate::player::drag::DragMessage;
use crate::player::drag::held::{FaultAim, FaultSource};
use crate::player::drag::near_miss::NearMiss;
use crate::player::drag::spot_name::spot_name;
use crate::player::free_play;
use crate::player::run::Run;
use crate::widgets::busy;
use crate::widgets::context::{send, use_lang};

const MOVE: Text = Text::new("Move", "移动");
const MOVE_THERE: Text = Text::new("Move it there", "移到那里");
/// The maximum length of a run that is replayed to name a fault's spot and try its neighbours.
const MOST_STEPS: usize = 400;

#[derive(Properties, PartialEq)]
pub struct FaultPlaceProps {
    pub run: Run,
    /// The fault's index in the run's list.
    pub entry: usize,
    /// Whether there is time to replay the run, to name the fault's spot and try its neighbours.
    pub may_replay: bool,
}

#[component]
pub fn FaultPlace(&FaultPlaceProps { ref run, entry, may_replay }: &FaultPlaceProps) -> Html {
    let (lang, source) = (use_lang(), FaultSource::Entry(entry));
    let subject =
        Rc::new((free_play::course(&run.look()), entry, lang, run.look().setup().names.clone()));
    let found = use_state(|| None::<(_, Option<String>, Option<NearMiss>)>);
    let known = found.as_ref().filter(|(about, ..)| *about == subject);
    let is_due = known.is_none() && may_replay && run.look().len() <= MOST_STEPS;
    use_effect_with(is_due.then(|| Rc::clone(&subject)), {
        let (run, found) = (run.clone(), found.setter());
        move |subject| {
            let look = move |subject| {
                let taken = source.take_from(&run);
                let Some((_, baseline)) = taken else { return };
                let spot = baseline
                    .mine
                    .as_ref()
                    .map(|mine| mine.spot)
                    .filter(|spot| !matches!(spot.target, SpotTarget::Message(_)));
                found.set(Some((
                    subject,
                    spot.map(|spot| spot_name(lang, &baseline.run, spot)),
                    NearMiss::of(&baseline, lang),
                )));
            };
            let timer = subject.clone().map(|subject| busy::draw_after(0, move || look(subject)));
            move || drop(timer)
        }
    });
    let near_miss = known.and_then(|(.., miss)| miss.as_ref()).map(|NearMiss { spot, sentence }| {
        let moves = [DragMessage::Take(source, 0), DragMessage::Aim(FaultAim::Timeline(*spot)), DragMessage::Drop];
        let onclick = move |_| moves.into_iter().for_each(send);
        html! { <>{ sentence }{ " " }<button type="button" class="link" {onclick}>{ MOVE_THERE.say(lang) }</button></> }
    });
    html! {
        <div class="fault-place">
            <button type="button" class="takes" data-fault={source.code()}>
                <span>{ known.and_then(|(_, name, _)| name.clone()).unwrap_or_default() }</span>{ " " }<b>{ MOVE.say(lang) }</b>
            </button>
            <p role="status">{ near_miss }</p>
        </div>
    }
}
