package io.otedama.gateway.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the dashboard's files from the jar, cached in memory both plain and gzipped. They are exempt from rate limits,
 * because a browser does not retry a rejected script or style sheet. Runs on event loops; each file is read once.
 */
public final class StaticPages {
    /** Files kept; there are no more. */
    public static final int MAX_FILES = 96;

    private static final String ROOT = "/webroot/";
    private static final String LOGO = "/assets/logo";
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}");
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    /** The resource paths of third-party libraries, by the name they are served under. */
    private static final Map<String, String> LIBRARIES =
            Map.of("uplot.min.js", UPLOT + "uPlot.iife.min.js", "uplot.min.css", UPLOT + "uPlot.min.css");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon",
            "json", "application/json",
            "webmanifest", "application/manifest+json",
            "woff2", "font/woff2",
            "txt", "text/plain; charset=utf-8");

    private final Map<String, Reply> files = new ConcurrentHashMap<>();
    private final HttpMemory memory;

    /**
     * @param logo served as {@code /assets/logo}; null for Otedama's icon
     */
    public StaticPages(@Nullable Logo logo, HttpMemory memory) {
        this.memory = memory;
        if (logo != null) {
            files.put(LOGO, fileOf(logo.bytes(), logo.type()));
        }
    }

    private static Reply fileOf(byte[] bytes, String type) {
        return new Reply(200, Body.permanent(bytes), type, "");
    }

    public void mountOn(Router router) {
        route(router, LOGO)
                .handler(context ->
                        serve(context, "icon.svg", files.containsKey(LOGO) ? LOGO : ROOT + "assets/icon.svg"));
        route(router, "/").handler(context -> serve(context, "index.html", ROOT + "index.html"));
        route(router, "/assets/:file").handler(context -> {
            String name = context.pathParam("file");
            serve(context, name, LIBRARIES.getOrDefault(name, ROOT + "assets/" + name));
        });
    }

    private Route route(Router router, String path) {
        return router.get(path).method(HttpMethod.HEAD).handler(context -> memory.admit(context, false));
    }

    private void serve(RoutingContext context, String name, String resource) {
        Reply file = files.computeIfAbsent(resource, first -> load(name, resource));
        if (file == null) {
            ReplyWriter.sendProblem(context, ApiRequest.notFound("There is no such file"));
        } else {
            ReplyWriter.Rendered rendered = ReplyWriter.render(context.request(), file, "no-cache", true);
            ReplyWriter.write(context, ReplyWriter.charge(context, rendered, false), "Accept-Encoding");
        }
    }

    private @Nullable Reply load(String name, String resource) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (!NAME.matcher(name).matches() || type == null || files.size() >= MAX_FILES) {
            return null;
        }
        byte[] bytes = read(resource);
        return bytes == null ? null : fileOf(bytes, type);
    }

    /** A file that the jar has to have. */
    public static String text(String resource) {
        return new String(
                Objects.requireNonNull(read(resource), resource + " is missing from the jar"), StandardCharsets.UTF_8);
    }

    private static byte @Nullable [] read(String resource) {
        // On the module path, a class finds only the resources of its own jar, and its loader also those of libraries.
        try (InputStream in = StaticPages.class.getClassLoader().getResourceAsStream(resource.substring(1))) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            return null;
        }
    }
}
