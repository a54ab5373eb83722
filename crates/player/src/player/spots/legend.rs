//! The legend of a map of weak spots.

use faultline_engine::explain::weak_spots::SpotFault;
use faultline_engine::words::Lang;
use yew::prelude::*;

use super::drawing::{self, SWATCH};
use crate::player::diagram::shapes::px;

pub(crate) fn legend(lang: Lang, fault: SpotFault) -> Html {
    html! { <ul class="spots-legend">for (sign, name) in drawing::legend(fault) { <li>{ swatch(sign) }{ name.say(lang) }</li> }</ul> }
}

pub(crate) fn swatch(sign: Html) -> Html {
    html! { <svg class="spots-swatch" viewBox={format!("0 0 {} 16", px(SWATCH))} aria-hidden="true">{ sign }</svg> }
}
