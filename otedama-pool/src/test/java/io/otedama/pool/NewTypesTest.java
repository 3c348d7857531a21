package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.otedama.annotation.Internal;
import io.otedama.testkit.Tags;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Public, so that its nested types stand for those of a promised package. */
@Tag(Tags.SLOW)
public class NewTypesTest {
    private static final String RELEASED = NewTypesTest.class.getName();

    /** New API. */
    public interface Added {
        /** Public without saying so. */
        enum Nested {}
    }

    /** Subclasses can see it. */
    protected interface Inherited {}

    /** Not API. */
    @Internal
    public interface Marked {
        /** Not API either. */
        enum Nested {}
    }

    interface Hidden {
        enum Nested {}
    }

    private final NewTypes types = NewTypes.among(
            new ClassFileImporter()
                            .importClasses(
                                    NewTypesTest.class,
                                    Added.class,
                                    Added.Nested.class,
                                    Inherited.class,
                                    Marked.class,
                                    Marked.Nested.class,
                                    Hidden.class,
                                    Hidden.Nested.class)
                            .stream(),
            List.of("CLSS public final " + RELEASED + "<%0 extends " + Added.class.getName() + ">"));

    @Test
    void everyAccessibleTypeIsOfferedUnlessItIsReleasedOrInternal() {
        assertThat(types.offered())
                .containsExactly(Added.class.getName(), Added.Nested.class.getName(), Inherited.class.getName());
        assertThat(types.internal()).containsExactly(Marked.class.getName(), Marked.Nested.class.getName());
    }

    @Test
    void aReleasedTypeStaysPromisedAfterItIsMarkedInternal() {
        List<String> released = List.of(
                "CLSS public abstract interface static " + Marked.class.getName(),
                "innr public final static !enum Nested",
                "meth public " + Marked.Nested.class.getName() + " nested()",
                "",
                "CLSS public final static !enum " + Marked.Nested.class.getName());

        NewTypes later = NewTypes.among(
                new ClassFileImporter().importClasses(NewTypesTest.class, Marked.class, Marked.Nested.class).stream(),
                released);

        assertThat(later.withoutInternal(released)).isEqualTo(released);
    }

    @Test
    void aReleasePromisesNeitherAnInternalTypeNorTheMembersThatMentionIt() {
        List<String> renewed = types.withoutInternal(List.of(
                "CLSS public abstract interface static " + Marked.class.getName(),
                "meth public void run()",
                "",
                "CLSS public " + RELEASED,
                "innr public abstract interface static Added",
                "innr public abstract interface static Marked",
                "meth public java.util.List<" + Marked.Nested.class.getName() + "> marked()",
                "meth public void stop()"));

        assertThat(renewed)
                .containsExactly(
                        "CLSS public " + RELEASED,
                        "innr public abstract interface static Added",
                        "meth public void stop()");
    }
}
