package io.otedama.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigProblem;
import io.otedama.internal.ConfigChecks;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only parses and formats text. None of these addresses configures a target or is contacted. */
class S3AddressTest {
    private static List<String> rejectedKeys(String url, URI endpoint) {
        ConfigChecks checks = new ConfigChecks("backup.");
        S3Address.check(url, endpoint, checks);
        assertThat(checks.problems().toString()).doesNotContain("hunter2");
        return checks.problems().stream().map(ConfigProblem::key).toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            s3://pool/main,  eu-west-1,      https://pool.s3.eu-west-1.amazonaws.com,     main/, s3://pool/main
            S3://pool//a/b/, us-east-1,      https://pool.s3.us-east-1.amazonaws.com,     a/b/,  s3://pool/a/b
            s3://my.pool/,   eu-west-1,      https://s3.eu-west-1.amazonaws.com/my.pool,  '',    s3://my.pool
            s3://pool,       cn-north-1,     https://pool.s3.cn-north-1.amazonaws.com.cn, '',    s3://pool
            s3://pool,       eusc-de-east-1, https://pool.s3.eusc-de-east-1.amazonaws.eu, '',    s3://pool
            """)
    void regionSelectsAmazonsHost(String url, String region, String bucketUrl, String prefix, String location) {
        assertThat(rejectedKeys(url, null)).isEmpty();
        assertThat(S3Address.of(url, null, region)).isEqualTo(new S3Address(bucketUrl, prefix, location));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            HTTPS://LocalHost:443/,    https://localhost/Pool,         s3://Pool/Main at localhost
            http://localhost:80,       http://localhost/Pool,          s3://Pool/Main at localhost
            http://s_3.localhost:9000, http://s_3.localhost:9000/Pool, s3://Pool/Main at s_3.localhost:9000
            http://[::1]:443,          http://[::1]:443/Pool,          s3://Pool/Main at [::1]:443
            https://localhost/V1/s3/,  https://localhost/V1/s3/Pool,   s3://Pool/Main at localhost/V1/s3
            https://s3.amazonaws.com,  https://s3.amazonaws.com/Pool,  s3://Pool/Main
            """)
    void endpointIsNormalisedAndPathStyle(URI endpoint, String bucketUrl, String location) {
        assertThat(rejectedKeys("s3://Pool/Main", endpoint)).isEmpty();
        assertThat(S3Address.of("s3://Pool/Main", endpoint, "auto"))
                .isEqualTo(new S3Address(bucketUrl, "Main/", location));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "pool/main",
                "s3://",
                "s3://a/main",
                "s3://key:hunter2@pool/main",
                "s3://pool/a b",
                "s3://pool/../x",
                "s3://pool/main?x=hunter2",
                "s3://pool--use1-az4--x-s3/main"
            })
    void invalidUrlIsRejected(String url) {
        assertThat(rejectedKeys(url, null)).containsExactly("backup.to");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "localhost:9000",
                "ftp://localhost",
                "https://key:hunter2@localhost",
                "https://localhost/pool",
                "https://localhost/s3/pool/main",
                "https://localhost/a/../b",
                "https://*.127.0.0.1",
                "https://a.*.localhost",
                "https://localhost?hunter2",
                "https://localhost:0",
                "https://localhost:65536"
            })
    void invalidEndpointIsRejected(URI endpoint) {
        assertThat(rejectedKeys("s3://pool", endpoint)).containsExactly("backup.endpoint");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            https://*.localhost:9000, https://pool.localhost:9000, s3://pool at localhost:9000
            https://pool.localhost,   https://pool.localhost/pool, s3://pool at pool.localhost
            """)
    void onlyWildcardPutsBucketIntoHostName(URI endpoint, String bucketUrl, String location) {
        assertThat(rejectedKeys("s3://pool", endpoint)).isEmpty();
        assertThat(S3Address.of("s3://pool", endpoint, "auto")).isEqualTo(new S3Address(bucketUrl, "", location));
    }
}
