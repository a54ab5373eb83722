//! The components of Learn.

mod advice;
pub(crate) mod appendix;
pub(crate) mod challenge;
pub(crate) mod course;
pub(crate) mod cover;
pub(crate) mod finder;
pub(crate) mod list;
pub(crate) mod map;
pub(crate) mod progress;
mod reading_paths;
mod table;

use faultline_engine::words::Text;
use yew::prelude::*;

use super::{Learn, repair};
use crate::page::sections::SectionCx;
use crate::page::sections::teach::homework::view::student;

const TITLE: Text = Text::new("Seven ways to lose money", "丢钱的七种方式");
const GLOSS: Text = Text::new(
    "Watch a payment system break, predict what comes next, and see the cure.",
    "看支付系统怎样出错，预测接下来会发生什么，再看怎样修复。",
);

pub(crate) fn home(learn: &Learn, cx: &SectionCx) -> Html {
    html! {
        <div class="map">
            <div class="map-top">
                <div>
                    <h2>{ TITLE.say(cx.lang()) }</h2>
                    <p>{ GLOSS.say(cx.lang()) }{ " " }{ repair::view::links::link(cx.lang(), "") }</p>
                    { student::reminder(cx) }
                </div>
                { progress::onward(cx) }
            </div>
            { finder::finder(learn, cx, &learn.map.query, || map::map(learn, cx)) }
        </div>
    }
}
