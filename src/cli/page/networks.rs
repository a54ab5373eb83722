//! Chooses the addresses on which a class is served. It runs over plain HTTP, so the default is one private network.

use std::io;
use std::net::Ipv4Addr;

use if_addrs::IfAddr;

/// The beginnings of the names of interfaces that phones can seldom reach: containers, virtual machines and VPNs.
const VIRTUAL: [&str; 11] =
    ["docker", "br-", "bridge", "veth", "virbr", "vmnet", "vbox", "tun", "utun", "wg", "tap"];

#[derive(Debug, PartialEq)]
pub(super) struct Networks {
    /// The addresses to listen on. The first one is the trainer's.
    pub(super) listening: Vec<Ipv4Addr>,
    /// The addresses to give to students, the likeliest first.
    pub(super) students: Vec<Ipv4Addr>,
    /// The private addresses that were passed over.
    pub(super) others: Vec<Ipv4Addr>,
}

impl Networks {
    /// Takes the address that the trainer has `given`, or else chooses among `own`, those of this computer.
    pub(super) fn choose(given: Option<Ipv4Addr>, own: Vec<Ipv4Addr>) -> io::Result<Networks> {
        if let Some(given) = given {
            let students = if given.is_unspecified() { own } else { vec![given] };
            return Ok(Networks { listening: vec![given], students, others: Vec::new() });
        }
        let mut private = own.iter().copied().filter(Ipv4Addr::is_private);
        let chosen = private.next().ok_or_else(|| no_private_address(&own))?;
        let listening = vec![Ipv4Addr::LOCALHOST, chosen];
        Ok(Networks { listening, students: vec![chosen], others: private.collect() })
    }

    /// Says where the server listens and which other networks there are, unless the trainer has given the address.
    pub(super) fn choice(&self) -> Option<String> {
        let [loopback, chosen] = self.listening[..] else { return None };
        let mut text = format!("The server listens only on {chosen} and {loopback}.");
        if !self.others.is_empty() {
            text +=
                &format!(" If the phones are on another network, use {}.", options(&self.others));
        }
        Some(text)
    }
}

fn options(addresses: &[Ipv4Addr]) -> String {
    addresses.iter().map(|address| format!("--class {address}")).collect::<Vec<_>>().join(" or ")
}

fn no_private_address(own: &[Ipv4Addr]) -> io::Error {
    let mut text = String::from(
        "--class: this computer has no private address, such as 192.168.1.23. Join the phones' network, or give an address:",
    );
    if !own.is_empty() {
        text += &format!("\n  {} for everyone who can reach it, over plain HTTP", options(own));
    }
    io::Error::other(
        text + "\n  --class 127.0.0.1 for this computer alone, or behind a proxy with --public-url",
    )
}

/// Lists the addresses at which others can reach this computer, with physical networks before virtual ones.
pub(super) fn own_addresses() -> Vec<Ipv4Addr> {
    let interfaces = if_addrs::get_if_addrs().unwrap_or_default().into_iter();
    ranked(interfaces.filter_map(|interface| match interface.addr {
        IfAddr::V4(address) => Some((interface.name, address.ip)),
        IfAddr::V6(_) => None,
    }))
}

fn ranked(interfaces: impl Iterator<Item = (String, Ipv4Addr)>) -> Vec<Ipv4Addr> {
    let is_virtual = |name: &str| VIRTUAL.iter().any(|kind| name.to_lowercase().starts_with(kind));
    let reachable =
        interfaces.filter(|(_, address)| !address.is_loopback() && !address.is_link_local());
    let mut found: Vec<_> = reachable.map(|(name, address)| (is_virtual(&name), address)).collect();
    found.sort();
    found.into_iter().map(|(_, address)| address).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const WIFI: Ipv4Addr = Ipv4Addr::new(192, 168, 1, 23);
    const VPN: Ipv4Addr = Ipv4Addr::new(10, 8, 0, 2);
    const PUBLIC: Ipv4Addr = Ipv4Addr::new(203, 0, 113, 7);

    fn laptop() -> Vec<Ipv4Addr> {
        let interfaces =
            [("lo0", Ipv4Addr::LOCALHOST), ("utun3", VPN), ("en1", PUBLIC), ("en0", WIFI)];
        ranked(interfaces.into_iter().map(|(name, address)| (name.into(), address)))
    }

    #[test]
    fn a_class_listens_on_loopback_and_the_wifi_and_names_the_vpn() {
        let networks = Networks::choose(None, laptop()).unwrap();
        assert_eq!(networks.listening, [Ipv4Addr::LOCALHOST, WIFI]);
        assert_eq!(networks.students, [WIFI]);
        assert_eq!(
            networks.choice().unwrap(),
            "The server listens only on 192.168.1.23 and 127.0.0.1. If the phones are on another network, use --class 10.8.0.2."
        );
    }

    #[test]
    fn without_a_private_address_it_stops_and_says_how_to_give_one() {
        let refusal = |own| Networks::choose(None, own).unwrap_err().to_string();
        assert!(refusal(vec![PUBLIC]).contains("--class 203.0.113.7"));
        assert!(refusal(Vec::new()).contains("--class 127.0.0.1"));
    }

    #[test]
    fn all_networks_need_an_explicit_address() {
        let all = Networks::choose(Some(Ipv4Addr::UNSPECIFIED), laptop()).unwrap();
        assert_eq!(
            (all.listening, all.students),
            (vec![Ipv4Addr::UNSPECIFIED], vec![WIFI, PUBLIC, VPN])
        );
        assert_eq!(Networks::choose(Some(PUBLIC), laptop()).unwrap().listening, [PUBLIC]);
    }
}
