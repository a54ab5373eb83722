//! The files of the plain pages: a complete HTML document for each page, and the sitemap.

use faultline_engine::words::text::escaped;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{chapters, find};
use faultline_player::base::route::plain_path;
use faultline_player::widgets::written;
use yew::prelude::*;

use super::{contents, lesson};
use crate::page::sections::crumb::ALL_LESSONS;

/// The size in pixels of the preview images that `tests/page/previews.mjs` captures.
const PREVIEW: (u32, u32) = (1200, 630);

/// A page's place in the site: its language, and its lesson unless it is the index.
#[derive(Clone, Copy)]
pub(super) struct PagePath {
    pub(super) lang: Lang,
    lesson: Option<&'static str>,
}

impl PagePath {
    fn path(self) -> String {
        plain_path(self.lang, self.lesson)
    }

    /// Returns a relative link to `path`, so that the site works under any base URL.
    fn link(self, path: &str) -> String {
        "../".repeat(self.path().matches('/').count()) + path
    }

    /// Links to a lesson's page in the same language.
    pub(super) fn to_page(self, lesson: &str) -> String {
        self.link(&plain_path(self.lang, Some(lesson)))
    }

    /// Returns a link to the interactive version of a lesson.
    pub(super) fn to_live(self, lesson: &str) -> String {
        self.link(&format!("?lang={}#learn/{lesson}", self.lang.short()))
    }
}

/// The parts of a page that go into the shared HTML template.
pub(super) struct Content {
    pub(super) title: String,
    pub(super) description: String,
    pub(super) main: Html,
}

/// Lists the path and the content of every file. `site` is the site's URL with a trailing slash, if known.
pub(crate) fn all(site: Option<&str>) -> impl Iterator<Item = (String, String)> {
    let pages = addresses().filter_map(move |address| {
        let content = match address.lesson {
            Some(id) => lesson::content(address, find(id)?)?,
            None => contents::content(address),
        };
        Some((address.path() + "index.html", document(address, content, site)))
    });
    site.map(|site| ("sitemap.xml".into(), sitemap(site))).into_iter().chain(pages)
}

fn addresses() -> impl Iterator<Item = PagePath> {
    let lessons = [None].into_iter().chain(chapters::all().map(|listed| Some(listed.id)));
    lessons.flat_map(|lesson| Lang::ALL.map(|lang| PagePath { lang, lesson }))
}

fn sitemap(site: &str) -> String {
    let paths = [String::new()].into_iter().chain(addresses().map(PagePath::path));
    let entries: Vec<String> =
        paths.map(|path| format!("<url><loc>{}{path}</loc></url>\n", escaped(site))).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        entries.concat()
    )
}

fn document(address: PagePath, content: Content, site: Option<&str>) -> String {
    let (PagePath { lang, .. }, Content { title, description, main }) = (address, content);
    let public =
        |path: &str| site.map_or_else(|| address.link(path), |site| format!("{site}{path}"));
    let versions = Lang::ALL.map(|lang| PagePath { lang, ..address });
    let mut preview = vec![
        ("og:type", "article".to_owned()),
        ("og:site_name", "Faultline".to_owned()),
        ("og:title", title.clone()),
        ("og:description", description.clone()),
    ];
    preview.extend(site.map(|_| ("og:url", public(&address.path()))));
    if address.lesson.is_some() {
        preview.extend([
            ("og:image", public(&(address.path() + "preview.jpg"))),
            ("og:image:width", PREVIEW.0.to_string()),
            ("og:image:height", PREVIEW.1.to_string()),
        ]);
    }
    let page = html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <title>{ format!("{title} · Faultline") }</title>
                <meta name="description" content={description} />
                for (property, content) in preview { <meta {property} {content} /> }
                <meta name="twitter:card" content="summary_large_image" />
                if site.is_some() { <link rel="canonical" href={public(&address.path())} /> }
                for other in versions { <link rel="alternate" hreflang={other.lang.tag()} href={public(&other.path())} /> }
                <link rel="icon" href={address.link("static/icon.svg")} type="image/svg+xml" />
                <link rel="stylesheet" href={address.link("static/plain.css")} />
            </head>
            <body class="plain-page">
                <nav aria-label={NAVIGATION.say(lang)}>
                    <a href={address.link(&format!("?lang={}", lang.short()))}><img src={address.link("static/icon.svg")} alt="" />{ "Faultline" }</a>
                    <a href={address.link(&plain_path(lang, None))}>{ ALL_LESSONS.say(lang) }</a>
                    for other in versions.into_iter().filter(|other| other.lang != lang) {
                        <a href={address.link(&other.path())} lang={other.lang.tag()}>{ other.lang.endonym() }</a>
                    }
                </nav>
                <main>{ main }</main>
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", written::<PlainPage>(PlainPageProps { page }))
}

const NAVIGATION: Text = Text::new("Site", "站点");

#[derive(Properties, PartialEq)]
struct PlainPageProps {
    page: Html,
}

#[component]
fn PlainPage(PlainPageProps { page }: &PlainPageProps) -> Html {
    page.clone()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn with_the_sites_address_there_is_a_sitemap_and_previews_are_absolute() {
        let files: Vec<_> = all(Some("https://example.org/a&b/")).take(4).collect();
        let [(name, sitemap), _, _, (path, page)] = &files[..] else { panic!("four files") };
        assert_eq!(name, "sitemap.xml");
        assert_eq!(sitemap.matches("<loc>").count(), 3 + 2 * chapters::all().count());
        assert!(sitemap.contains("<loc>https://example.org/a&amp;b/learn/double-spend/zh/</loc>"));
        let preview =
            format!("https://example.org/a&amp;b/{}", path.replace("index.html", "preview.jpg"));
        assert!(page.contains(&preview), "{preview}");
        assert_eq!(all(None).next().unwrap().0, "learn/index.html");
    }
}
