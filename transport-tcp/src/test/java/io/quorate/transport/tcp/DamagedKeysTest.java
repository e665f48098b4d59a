package io.quorate.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.tls.Credentials;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAPrivateKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that any bytes in the files of a certificate give credentials or a refusal that names a file. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DamagedKeysTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 1_000);
    private static final int MAX_BYTES = 4 << 20;
    private static final Pattern BASE64 = Pattern.compile("(?m)^[A-Za-z0-9+/]{64}\n[A-Za-z0-9+/=\n]+");
    /** Types and lengths of DER with a special meaning. */
    private static final byte[] SPECIAL = {0, 1, 2, 4, 6, 0x30, 0x7F, (byte) 0x80, (byte) 0x84, (byte) 0xFF};

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "ca.crt, ca.crt tls.crt=ec.crt tls.key=ec.key",
        "tls.crt, ca.crt tls.crt=ec-der.crt tls.key=ec.key",
        "tls.crt, ca.crt tls.crt=ed25519.crt+ed25519.key",
        "tls.key, ca.crt tls.crt=ec.crt tls.key=ec.key",
        "tls.key, ca.crt tls.crt=rsa.crt tls.key=rsa.key",
        "tls.key, ca.crt tls.crt=pss384.crt tls.key=pss384.key",
        "tls.key, ca.crt tls.crt=ec.crt tls.key=ec-quick.key password",
        "tls.key, ca.crt tls.crt=ec.crt tls.key=ec-traditional-aes.key password",
        // Stores without a MAC, which would stop nearly every change before the parser.
        "plain.p12, plain.p12",
        "quick.p12, quick.p12 password"
    })
    void aMutatedFileIsReadOrRefused(String name, String layout) throws IOException {
        Path place = ToolFiles.directory(directory, layout);
        String original = Files.readString(place.resolve(name), StandardCharsets.ISO_8859_1);
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Files.write(place.resolve(name), mutated(original, new Random(seed * 0x9E3779B97F4A7C15L)));
            Throwable failure = catchThrowable(() -> Credentials.read(place));
            if (failure != null) {
                refused++;
                assertThat(failure).as("seed " + seed).isInstanceOf(IOException.class);
                assertThat(failure.getMessage())
                        .as("seed " + seed)
                        .containsAnyOf(name, "tls.crt cannot be used")
                        .doesNotContain(ToolFiles.PASSWORD, "\n")
                        .hasSizeLessThan(600);
            }
        }
        assertThat(refused).isGreaterThan(SEEDS / 4);
    }

    /** Mostly changes the bytes inside of PEM, so that the change reaches the parser of DER. */
    private static byte[] mutated(String file, Random random) {
        Matcher body = BASE64.matcher(file);
        if (!body.find() || random.nextInt(4) == 0) {
            return mutated(file.getBytes(StandardCharsets.ISO_8859_1), random);
        }
        byte[] changed = mutated(Base64.getMimeDecoder().decode(body.group()), random);
        return body.replaceFirst(Base64.getMimeEncoder().encodeToString(changed) + "\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] mutated(byte[] bytes, Random random) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            // Most of the structure is at the begin.
            int at = random.nextInt(random.nextBoolean() ? bytes.length : Math.min(bytes.length, 100));
            switch (random.nextInt(8)) {
                case 0 -> {
                    return Arrays.copyOf(bytes, at);
                }
                case 1 -> System.arraycopy(bytes, at, bytes, at / 2, bytes.length - at);
                case 2, 3, 4 -> bytes[at] = SPECIAL[random.nextInt(SPECIAL.length)];
                default -> bytes[at] ^= (byte) (1 << random.nextInt(8));
            }
        }
        return bytes;
    }

    @Test
    void hugeLengthsAndDeepNestingAreRefused() throws IOException {
        List<String> contents = List.of(
                "0\204\177\377\377\377\2\1\0030\0",
                "0\204\377\377\377\377\2\1\0030\0",
                "0\200".repeat(100_000),
                "0\203\3\15\100" + "\5\0".repeat(100_000),
                "-----BEGIN RSA PRIVATE KEY-----".repeat(20_000),
                "-----BEGIN RSA PRIVATE KEY-----" + "-a".repeat(100_000),
                " ".repeat(MAX_BYTES + 1));
        for (String name : List.of("ca.crt", "tls.crt", "tls.key")) {
            Path place = ToolFiles.directory(directory, "ca.crt tls.crt=ec.crt tls.key=ec.key");
            for (String content : contents) {
                Files.writeString(place.resolve(name), content, StandardCharsets.ISO_8859_1);
                assertThatThrownBy(() -> Credentials.read(place))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(content.length() > MAX_BYTES ? name + " is larger than 4 MiB" : name);
            }
        }
    }

    @Test
    void aHugeExponentIsRefusedBeforeItIsUsed() throws IOException, GeneralSecurityException {
        Path place = ToolFiles.directory(directory, "ca.crt tls.crt=rsa.crt");
        var numbers =
                new RSAPrivateKeySpec(BigInteger.ONE.shiftLeft(2047).setBit(0), BigInteger.ONE.shiftLeft(100_000));
        Files.write(
                place.resolve("tls.key"),
                KeyFactory.getInstance("RSA").generatePrivate(numbers).getEncoded());
        assertThatThrownBy(() -> Credentials.read(place)).hasMessageContaining("longer than its modulus");
    }
}
