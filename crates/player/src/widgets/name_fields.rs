//! “Your names”: a field for each machine, customer and request of a run.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::own_names::{NameError, Nameable, OwnNames};
use faultline_engine::words::{Text, narrate, stage};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::context::use_lang;
use super::focus::{bring_into_sight, focus_without_scrolling};

const YOUR_NAMES: Text = Text::new("Your names", "自定义名称");
const WHERE: Text = Text::new(
    "They replace ours in pictures, sentences and links. Code and amounts stay.",
    "图、文字和链接里都会换成你的名称。代码和金额不变。",
);

/// The number of fields that are shown before More is pressed.
const FIRST: usize = 8;

#[derive(Properties, PartialEq)]
pub struct NameFieldsProps {
    pub setup: Setup,
    /// The setup of a lesson's cured run, which may have further machines.
    #[prop_or_default]
    pub cured: Option<Setup>,
    /// The names as they are now. Those in `setup` would not cause a redraw, as comparisons of setups ignore them.
    pub names: OwnNames,
    /// Whether only the heading shows at first.
    #[prop_or_default]
    pub(crate) is_folded: bool,
    /// Gets all names, once a valid one has been entered.
    pub on_change: Callback<OwnNames>,
}

#[component]
pub fn NameFields(props: &NameFieldsProps) -> Html {
    let (lang, shows_all) = (use_lang(), use_state(|| false));
    let all = use_memo((props.setup.clone(), props.cured.clone()), |(setup, cured)| {
        Nameable::all(&Vec::from_iter([setup].into_iter().chain(cured).map(Setup::open)))
    });
    let is_named = |thing: &Nameable| props.names.get(&thing.ours).is_some();
    // A single field more takes no more room than the button that would show it.
    let is_whole = *shows_all || all.len() <= FIRST + 1 || all[FIRST..].iter().any(is_named);
    let field = |nth: usize| {
        html! {
            <NameField key={all[nth].ours.clone()} all={Rc::clone(&all)} {nth} names={props.names.clone()}
                on_change={&props.on_change} />
        }
    };
    let fields = Vec::from_iter((0..if is_whole { all.len() } else { FIRST }).map(field));
    // The button goes away, so the focus moves on to the first field that it shows.
    let list = use_node_ref();
    use_effect_with((*shows_all, list.clone()), |(shows_all, list)| {
        let next = list.cast::<web_sys::Element>().filter(|_| *shows_all).and_then(|list| {
            list.query_selector(&format!(":nth-child({}) > input", FIRST + 1)).ok()?
        });
        next.iter().for_each(|input| _ = focus_without_scrolling(input));
    });
    html! {
        <details class="own-names" open={!props.is_folded}>
            <summary>{ YOUR_NAMES.say(lang) }</summary>
            <div ref={list}>
                { for fields }
                if !is_whole {
                    <button type="button" class="link" onclick={move |_| shows_all.set(true)}>{ stage::MORE.say(lang) }</button>
                }
            </div>
            <p class="gloss">{ WHERE.say(lang) }</p>
        </details>
    }
}

#[derive(Properties, PartialEq)]
struct NameFieldProps {
    all: Rc<Vec<Nameable>>,
    nth: usize,
    names: OwnNames,
    on_change: Callback<OwnNames>,
}

/// Draws one field. It says why a name is refused while that is typed, and keeps the text for correction.
#[component]
fn NameField(NameFieldProps { all, nth, names, on_change }: &NameFieldProps) -> Html {
    let (lang, typed, thing) = (use_lang(), use_state(|| None::<String>), &all[*nth]);
    let refusal: Option<NameError> =
        typed.as_ref().and_then(|typed| names.with(all, thing, typed).err());
    let reason = use_node_ref();
    use_effect_with((refusal.is_some(), reason.clone()), |(is_refused, reason)| {
        if let Some(reason) = reason.cast::<web_sys::Element>().filter(|_| *is_refused) {
            bring_into_sight(&reason);
        }
    });
    let value = typed.as_deref().or(names.get(&thing.ours)).unwrap_or_default().to_owned();
    let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let keep = typed.setter();
    let oninput = move |event: InputEvent| keep.set(Some(text(&event)));
    let (keep, all, nth, names, on_change) =
        (typed.setter(), Rc::clone(all), *nth, names.clone(), on_change.clone());
    let (label, placeholder) = (thing.label(lang).to_owned(), thing.replaced(lang).to_owned());
    let id = format!("own-name-{nth}");
    let onchange = move |event: Event| {
        if let Ok(new) = names.with(&all, &all[nth], &text(&event)) {
            keep.set(None);
            if new != names {
                on_change.emit(new);
            }
        }
    };
    html! {
        <div class="field">
            <label for={id.clone()}>{ label }</label>
            <input id={id.clone()} type="text" autocomplete="off" autocapitalize="off" spellcheck="false" {value} {placeholder}
                {oninput} {onchange} aria-invalid={refusal.is_some().to_string()} aria-describedby={format!("{id}-refusal")} />
            <small id={format!("{id}-refusal")} role="status" ref={reason}>{ refusal.map(|why| narrate::name_error(lang, &why)) }</small>
        </div>
    }
}
