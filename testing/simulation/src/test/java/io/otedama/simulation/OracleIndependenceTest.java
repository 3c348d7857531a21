package io.otedama.simulation;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.otedama.simulation.oracle.Oracle;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OracleIndependenceTest {
    @Test
    @Tag(Tags.SLOW)
    void theOracleSharesNoCodeWithThePool() {
        String oracle = Oracle.class.getPackageName();

        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(oracle, "java..", "")
                .check(new ClassFileImporter().importPackages(oracle));
    }
}
