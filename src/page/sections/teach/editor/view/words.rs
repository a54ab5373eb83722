//! The words on the open slide, as fields, and the warning if they do not fit.

use faultline_engine::script::Show;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::editing::{Edit, FEWEST_CHOICES, Field, MOST_CHOICES};
use faultline_pictures::slide_fit::SlideWords;
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::OpenPart;
use super::field::TextField;
use super::list::QUESTION;

const SENTENCE: Text = Text::new("The slide’s sentence", "这一页的一句话");
const TEXT: Text = Text::new("Text, a paragraph a line", "正文，每行一段");
const PREMISE: Text = Text::new("Above the question", "问题上方的话");
const CHOICE: Text = Text::new("Choice {}", "选项 {}");
const IS_RIGHT: Text = Text::new("Choice {} is right", "选项 {} 是正确答案");
const REMOVE_CHOICE: Text = Text::new("Remove choice {}", "删除选项 {}");
const ADD_CHOICE: Text = Text::new("Add a choice", "添加选项");
const POLL: Text = Text::new(
    "Tick the right answer. Without one, this is a poll.",
    "请勾选正确答案；不勾选就是投票。",
);
const COMPUTED: Text = Text::new("The run computes these answers.", "这些选项由运行结果算出。");
const WRITE_CHOICES: Text = Text::new("Write my own", "改为自己写");

#[derive(Properties, PartialEq)]
pub(super) struct TypedWordsProps {
    pub(super) open: OpenPart,
    /// The sentence that the projector shows above a question.
    pub(super) above: String,
}

#[component]
pub(super) fn TypedWords(TypedWordsProps { open, above }: &TypedWordsProps) -> Html {
    let (lang, lesson) = (open.lang, open.lesson.lesson());
    let world = use_memo(open.revision, |_| lesson.script.setup.open());
    let is_text = !open.asks && (lesson.is_text() || open.facts.show == Show::Text);
    let main = |field: Field, label: Text| {
        let props = open.field(field, label.say(lang));
        let formatted = (field == Field::Sentence).then(|| coloured(&world, &props.value));
        let takes_focus = props.value.is_empty();
        html! { <TextField {takes_focus} {formatted} ..props /> }
    };
    let has_slide_line =
        open.lesson.parts().get(open.part).is_some_and(|part| !part.slide.is_empty());
    let (class, fields) = if open.asks {
        ("asking", question(open, above))
    } else if is_text {
        (
            "plain-text",
            html! { <>if has_slide_line { { main(Field::Sentence, SENTENCE) } }{ main(Field::Text, TEXT) }</> },
        )
    } else {
        ("telling", main(Field::Sentence, SENTENCE))
    };
    html! {
        <div class={classes!("typed-words", class, open.facts.answer.as_ref().map(|_| "answering"))}>
            { fields }
            <p class="too-long" role="status">{ warning(open, above, is_text) }</p>
        </div>
    }
}

fn question(open: &OpenPart, above: &str) -> Html {
    let (lang, right) = (open.lang, &open.facts.right);
    let (written, Some(asked)) = (written_choices(open), &open.facts.asked) else {
        return Html::default();
    };
    let fields = std::iter::once(Field::Question).chain((0..written).map(Field::Choice));
    let first_empty = fields.filter(|_| written > 0).find(|field| open.text(*field).is_empty());
    let typed = |field: Field, label: &str, unwritten: &str| {
        let placeholder = Some(Field::Premise.tidy(unwritten)).filter(|text| !text.is_empty());
        html! {
            <TextField takes_focus={first_empty == Some(field)} placeholder={placeholder.map(AttrValue::from)} ..open.field(field, label) />
        }
    };
    let choice = |nth: usize| {
        let (label, checked) =
            (|text: Text| fill(text.say(lang), &[(nth + 1).to_string()]), right.contains(&nth));
        html! {
            <li class={classes!(checked.then_some("right"))}>
                if written == 0 {
                    if checked { { icon(Icon::Good) } }<span>{ &asked.choices[nth] }</span>
                } else {
                    <input type="checkbox" {checked} aria-label={label(IS_RIGHT)} title={label(IS_RIGHT)} onclick={open.does(Edit::MarkRight(nth, !checked))} />
                    { typed(Field::Choice(nth), &label(CHOICE), "") }
                    if written > FEWEST_CHOICES {
                        <button type="button" class="quiet" aria-label={label(REMOVE_CHOICE)} onclick={open.does(Edit::RemoveChoice(nth))}>{ icon(Icon::Close) }</button>
                    }
                }
            </li>
        }
    };
    let link = |label: Text, edit| {
        html! { <button type="button" class="link" onclick={open.does(edit)}>{ label.say(lang) }</button> }
    };
    html! {
        <>
            { typed(Field::Premise, PREMISE.say(lang), above) }
            { typed(Field::Question, QUESTION.say(lang), if written == 0 { &asked.text } else { "" }) }
            <ul>{ for (0..asked.choices.len()).map(choice) }</ul>
            <p class="gloss">
                if written == 0 { <span>{ COMPUTED.say(lang) }</span>{ link(WRITE_CHOICES, Edit::WriteChoices) } }
                if written > 0 && right.is_empty() { <span>{ POLL.say(lang) }</span> }
                if (1..MOST_CHOICES).contains(&written) { { link(ADD_CHOICE, Edit::AddChoice) } }
            </p>
        </>
    }
}

/// Counts the choices that the script has. It has none if the run computes them.
fn written_choices(open: &OpenPart) -> usize {
    let question = open.lesson.parts().get(open.part).and_then(|part| part.question.as_ref());
    question.map_or(0, |question| question.choices.len())
}

fn warning(open: &OpenPart, above: &str, is_text: bool) -> Option<String> {
    let (lang, facts) = (open.lang, &open.facts);
    let beside_code = matches!(facts.show, Show::Code(_));
    let (sentence, text) = (open.text(Field::Sentence), open.text(Field::Text));
    match (&facts.asked, &facts.answer) {
        (Some(asked), _) if open.asks => {
            let typed = |field, computed: &String| {
                Some(open.text(field)).filter(|text| !text.is_empty()).unwrap_or(computed.clone())
            };
            let choices = asked
                .choices
                .iter()
                .enumerate()
                .map(|(nth, choice)| typed(Field::Choice(nth), choice));
            let (question, choices) =
                (&typed(Field::Question, &asked.text), Vec::from_iter(choices));
            let choices = &Vec::from_iter(choices.iter().map(String::as_str));
            SlideWords::Question { sentence: above, question, choices, beside_code }.warning(lang)
        }
        _ if is_text => {
            let title = open.lesson.lesson().title(lang);
            SlideWords::Text { title, paragraphs: &Vec::from_iter(text.lines()) }.warning(lang)
        }
        (_, Some(answer)) => {
            let (question, right, because) = (&answer.question, &answer.truth, &answer.why);
            SlideWords::Answer { question, right, because, sentence: &sentence, beside_code }
                .warning(lang)
        }
        _ => SlideWords::Sentence { text: &sentence, beside_code }.warning(lang),
    }
}
