//! SHA-1 (FIPS 180-4): Redis names a script by its hash, also in the script's errors.

/// Returns the digest in lower-case hexadecimal.
pub fn sha1_hex(message: &[u8]) -> String {
    sha1_smol::Sha1::from(message).digest().to_string()
}

#[cfg(test)]
mod tests {
    use super::sha1_hex;

    #[test]
    fn the_digests_of_the_standard_come_out() {
        assert_eq!(sha1_hex(b""), "da39a3ee5e6b4b0d3255bfef95601890afd80709");
        assert_eq!(sha1_hex(b"abc"), "a9993e364706816aba3e25717850c26c9cd0d89d");
        let two_blocks = b"abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq";
        assert_eq!(sha1_hex(two_blocks), "84983e441c3bd26ebaae4aa1f95129e5e54670f1");
    }

    #[test]
    fn every_length_around_a_block_is_padded() {
        assert_eq!(sha1_hex(&[b'a'; 55]), "c1c8bbdc22796e28c0e15163d20899b65621d65a");
        assert_eq!(sha1_hex(&[b'a'; 63]), "03f09f5b158a7a8cdad920bddc29b81c18a551f5");
        assert_eq!(sha1_hex(&[b'a'; 64]), "0098ba824b5c16427bd7a1122a5a442a25ec644d");
    }
}
