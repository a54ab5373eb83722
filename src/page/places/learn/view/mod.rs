//! The components of Learn.

mod advice;
pub(crate) mod appendix;
pub(crate) mod challenge;
mod course;
pub(crate) mod cover;
pub(crate) mod ending;
pub(crate) mod finder;
mod goal;
pub(crate) mod lesson;
pub(crate) mod list;
pub(crate) mod map;
pub(crate) mod progress;
pub(super) mod question;
mod reading_paths;
mod table;
mod term_card;
pub(crate) mod terms;
pub(crate) mod words;
pub(crate) mod your_turn;

use faultline_engine::words::Text;
use yew::prelude::*;

use crate::page::places::learn::repair;
use crate::page::places::teach::homework::view::student;
use crate::page::state::State;

const TITLE: Text = Text::new("Seven ways to lose money", "丢钱的七种方式");
const GLOSS: Text = Text::new(
    "Watch a payment system break, predict what comes next, and see the cure.",
    "看支付系统怎样出错，预测接下来会发生什么，再看怎样修复。",
);

pub(crate) fn home(state: &State) -> Html {
    html! {
        <div class="map">
            <div class="map-top">
                <div>
                    <h2>{ TITLE.say(state.lang) }</h2>
                    <p>{ GLOSS.say(state.lang) }{ " " }{ repair::view::link(state.lang, "") }</p>
                    { student::reminder(state) }
                </div>
                { progress::onward(state) }
            </div>
            { finder::finder(state, &state.learn.map.query, || map::map(state)) }
        </div>
    }
}
