//! The card of the followed course on the map. Each finished lesson has its score, its rule, and an
//! offer to retake it if answers were wrong.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_player::base::message::AnyMessage;
use faultline_player::widgets::context::{sender, use_lang};
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::list::row;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::lesson::LessonMessage;

const COURSE: Text = Text::new("Your course", "你正在学的课程");
const FINISHED: Text = Text::new("You have finished the course", "你已学完这套课程");
const RIGHT: Text = Text::new("{} of {} right", "答对 {} 题，共 {} 题");
const AGAIN: Text = Text::new("Take it again", "再学一遍");
const RESTART: Text = Text::new("Start over", "从头再学");
const LEAVE: Text = Text::new("Leave this course", "退出这个课程");

pub(crate) fn course(cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let said = |right: usize, all: usize| {
        if all == 0 {
            String::new()
        } else {
            fill(RIGHT.say(lang), &[right.to_string(), all.to_string()])
        }
    };
    let (mut rows, mut sum) = (Vec::new(), (0, 0));
    for lesson in cx.progress.followed.lessons.iter().filter_map(|id| faultline_lessons::find(id)) {
        let (right, all) = cx.progress.score_in(lesson.id).unwrap_or_default();
        sum = (sum.0 + right, sum.1 + all);
        let again = (right < all).then(|| button(AGAIN, LessonMessage::Open(lesson.id).into()));
        let learnt = cx.progress.has_finished(lesson.id).then(|| {
            html! { <p><span>{ prose(lesson.advice(lang)) }</span><strong>{ said(right, all) }</strong>{ again }</p> }
        });
        rows.push(row(cx, lesson, learnt.unwrap_or_default()));
    }
    let title = cx.course_title();
    let title = match title.as_str() {
        _ if cx.progress.next_in_course(true).is_none() => FINISHED.say(lang),
        "" => COURSE.say(lang),
        own => own,
    };
    html! {
        <section class="map-wide map-course">
            <header>
                <h3>{ title.to_owned() }</h3>
                <strong>{ said(sum.0, sum.1) }</strong>
                { button(RESTART, LearnMessage::RestartCourse.into()) }
                { button(LEAVE, LearnMessage::LeaveCourse.into()) }
            </header>
            <ul class="map-list">{ Html::from_iter(rows) }</ul>
        </section>
    }
}

fn button(label: Text, message: AnyMessage) -> Html {
    html! { <CourseButton {label} {message} /> }
}

#[derive(Properties, PartialEq)]
struct CourseButtonProps {
    label: Text,
    message: AnyMessage,
}

#[component]
fn CourseButton(props: &CourseButtonProps) -> Html {
    let (lang, message) = (use_lang(), props.message.clone());
    let onclick = sender(move |_| message.clone());
    html! { <button type="button" class="small" {onclick}>{ props.label.say(lang) }</button> }
}
