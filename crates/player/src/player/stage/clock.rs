//! The running clock in the stage's corner, with its speed.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::Span;
use faultline_pictures::scene;
use yew::prelude::*;

use crate::player::flow::Leg;

const FASTER: Text = Text::new("{}× faster", "快进 {} 倍");
const SLOWER: Text = Text::new("{}× slower", "慢放 {} 倍");
const REAL: Text = Text::new("real time", "实际速度");
const STANDS: Text = Text::new("time stands", "时间静止");

pub(super) fn clock(lang: Lang, leg: &Leg, time: Span) -> Html {
    html! {
        <p class="stage-clock" aria-hidden="true">
            <b>{ scene::clock(lang, time) }</b><span>{ speed(lang, leg.rate()) }</span>
        </p>
    }
}

/// Formats the ratio of simulated time to real time, rounded to one significant digit.
fn speed(lang: Lang, rate: f64) -> String {
    let (text, times) = match rate {
        ..1e-6 => (STANDS, 1.0),
        ..0.67 => (SLOWER, 1.0 / rate),
        ..1.5 => (REAL, 1.0),
        _ => (FASTER, rate),
    };
    let times = times.round() as u64;
    let unit = 10u64.pow(times.ilog10());
    fill(text.say(lang), &[((times + unit / 2) / unit * unit).to_string()])
}

#[test]
fn the_speed_has_one_digit() {
    let said = [0.0, 0.0026, 0.111, 1.2, 6.8].map(|rate| speed(Lang::En, rate));
    assert_eq!(said, ["time stands", "400× slower", "9× slower", "real time", "7× faster"]);
}
