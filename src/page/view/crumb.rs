//! The line above a story: where one is, and the way back to the place's home.

use yew::prelude::*;

use super::context::Link;
use crate::page::place::Place;
use crate::page::route::Route;
use crate::page::state::State;
use crate::words::Text;

pub(crate) fn crumb(state: &State) -> Html {
    let (place, lang) = (state.screen.place, state.lang);
    let home = match place {
        Place::Learn => Text::new("All lessons", "全部课程"),
        Place::Playground => Text::new("All protocols", "全部协议"),
        Place::Code(_) => Text::new("Back to the editor", "回到编辑器"),
        Place::Teach => Text::new("Back to Teach", "回到教学"),
    };
    html! { <p class="crumb"><Link to={Route::Home(place)}>{ home.say(lang) }</Link></p> }
}
