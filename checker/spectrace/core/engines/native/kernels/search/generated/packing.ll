; made from db52b57e3ac13412fb3739470bfaec815adc1e657d2390a70afee9695a5c4884
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr %9, i64 %10) nounwind {
  %12 = ptrtoint ptr %4 to i64
  %13 = sub i64 %3, %2
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %210, label %15
15:
  %16 = add nsw i64 %7, 2
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %10, 1
  %19 = add nsw i64 %10, -1
  %20 = icmp slt i64 %8, 1
  %21 = add i64 %12, -8
  %22 = add i64 %12, 16
  %23 = add i64 %12, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = add i64 %0, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = add i64 %0, 16
  %28 = shl nuw i64 %10, 1
  br label %99
29:
  %30 = icmp sgt i64 %101, 1
  br i1 %30, label %99, label %210
31:
  %32 = phi i64 [ 0, %177 ], [ %35, %31 ]
  %33 = shl nuw i64 1, %32
  %34 = icmp slt i64 %33, %178
  %35 = add nuw nsw i64 %32, 1
  br i1 %34, label %31, label %36
36:
  %37 = shl i64 %108, 32
  %38 = shl i64 %107, 4
  %39 = or i64 %37, %38
  %40 = or i64 %39, %32
  %41 = shl i64 %109, 3
  %42 = add i64 %41, %22
  %43 = inttoptr i64 %42 to ptr
  store i64 %40, ptr %43, align 8
  %44 = add nsw i64 %178, %108
  %45 = add nuw nsw i64 %32, %107
  %46 = icmp eq i64 %7, %110
  br i1 %46, label %47, label %106
47:
  %48 = add nuw nsw i64 %45, 7
  %49 = lshr i64 %48, 3
  br label %50
50:
  %51 = phi i64 [ %16, %99 ], [ %44, %47 ]
  %52 = phi i64 [ 0, %99 ], [ %49, %47 ]
  store i64 %52, ptr %4, align 8
  %53 = shl nsw i64 %51, 3
  store i64 %53, ptr %24, align 8
  %54 = mul nsw i64 %52, %8
  %55 = add nsw i64 %54, 15
  %56 = and i64 %55, -8
  %57 = add nsw i64 %56, %53
  %58 = atomicrmw add ptr %26, i64 %57 acq_rel, align 8
  %59 = shl i64 %100, 3
  %60 = add i64 %27, %59
  %61 = inttoptr i64 %60 to ptr
  store i64 %58, ptr %61, align 8
  %62 = icmp slt i64 %51, 4
  br i1 %62, label %74, label %63
63:
  %64 = phi i64 [ %72, %63 ], [ 4, %50 ]
  %65 = phi i64 [ %64, %63 ], [ 0, %50 ]
  %66 = shl nsw i64 %65, 3
  %67 = add nsw i64 %66, %12
  %68 = add nsw i64 %66, %58
  %69 = inttoptr i64 %67 to ptr
  %70 = load <4 x i64>, ptr %69, align 8
  %71 = inttoptr i64 %68 to ptr
  store <4 x i64> %70, ptr %71, align 8
  %72 = add nuw nsw i64 %64, 4
  %73 = icmp sgt i64 %72, %51
  br i1 %73, label %74, label %63
74:
  %75 = phi i64 [ 0, %50 ], [ %64, %63 ]
  %76 = and i64 %51, 2
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %86, label %78
78:
  %79 = shl nsw i64 %75, 3
  %80 = add nsw i64 %79, %12
  %81 = add nsw i64 %79, %58
  %82 = inttoptr i64 %80 to ptr
  %83 = load <2 x i64>, ptr %82, align 8
  %84 = inttoptr i64 %81 to ptr
  store <2 x i64> %83, ptr %84, align 8
  %85 = or disjoint i64 %75, 2
  br label %86
86:
  %87 = phi i64 [ %85, %78 ], [ %75, %74 ]
  %88 = and i64 %51, 1
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %179, label %90
90:
  %91 = shl i64 %87, 3
  %92 = add i64 %91, %12
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = add i64 %91, %58
  %96 = inttoptr i64 %95 to ptr
  store i64 %94, ptr %96, align 8
  br label %179
97:
  %98 = icmp eq i64 %7, %184
  br i1 %98, label %29, label %182
99:
  %100 = phi i64 [ %2, %15 ], [ %103, %29 ]
  %101 = phi i64 [ %13, %15 ], [ %102, %29 ]
  %102 = add nsw i64 %101, -1
  %103 = add i64 %100, 1
  br i1 %17, label %50, label %104
104:
  %105 = mul i64 %100, %8
  br label %106
106:
  %107 = phi i64 [ 0, %104 ], [ %45, %36 ]
  %108 = phi i64 [ %16, %104 ], [ %44, %36 ]
  %109 = phi i64 [ 0, %104 ], [ %110, %36 ]
  %110 = add nuw nsw i64 %109, 1
  %111 = mul i64 %109, %8
  %112 = getelementptr i16, ptr %6, i64 %111
  br i1 %18, label %114, label %113
113:
  tail call void @llvm.memset.p0.i64(ptr align 2 %9, i8 0, i64 %28, i1 false)
  br label %114
114:
  br i1 %20, label %177, label %151
115:
  %116 = add nsw i64 %126, 1
  %117 = and i64 %116, %19
  %118 = icmp slt i64 %117, 0
  %119 = select i1 %118, i64 %10, i64 0
  %120 = getelementptr i16, ptr %9, i64 %117
  %121 = getelementptr i16, ptr %120, i64 %119
  %122 = load i16, ptr %121, align 2
  %123 = icmp eq i16 %122, 0
  br i1 %123, label %134, label %124
124:
  %125 = phi i16 [ %122, %115 ], [ %175, %151 ]
  %126 = phi i64 [ %117, %115 ], [ %170, %151 ]
  %127 = zext i16 %125 to i64
  %128 = add i64 %108, %127
  %129 = shl i64 %128, 3
  %130 = add i64 %21, %129
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = icmp eq i64 %132, %161
  br i1 %133, label %145, label %115
134:
  %135 = phi i64 [ %172, %151 ], [ %119, %115 ]
  %136 = phi i64 [ %170, %151 ], [ %117, %115 ]
  %137 = getelementptr i16, ptr %9, i64 %136
  %138 = getelementptr i16, ptr %137, i64 %135
  %139 = add i64 %152, %108
  %140 = shl i64 %139, 3
  %141 = add i64 %140, %12
  %142 = inttoptr i64 %141 to ptr
  store i64 %161, ptr %142, align 8
  %143 = add nsw i64 %152, 1
  %144 = trunc i64 %143 to i16
  store i16 %144, ptr %138, align 2
  br label %145
145:
  %146 = phi i16 [ %144, %134 ], [ %125, %124 ]
  %147 = phi i64 [ %143, %134 ], [ %152, %124 ]
  %148 = add i16 %146, -1
  %149 = getelementptr i16, ptr %112, i64 %153
  store i16 %148, ptr %149, align 2
  %150 = icmp eq i64 %154, %8
  br i1 %150, label %177, label %151
151:
  %152 = phi i64 [ %147, %145 ], [ 0, %114 ]
  %153 = phi i64 [ %154, %145 ], [ 0, %114 ]
  %154 = add nuw nsw i64 %153, 1
  %155 = add i64 %153, %105
  %156 = mul i64 %155, %7
  %157 = add i64 %156, %109
  %158 = shl i64 %157, 3
  %159 = add i64 %158, %1
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = lshr i64 %161, 32
  %163 = xor i64 %162, %161
  %164 = mul i64 %163, -2960836687051489901
  %165 = lshr i64 %164, 32
  %166 = xor i64 %165, %164
  %167 = mul i64 %166, -2960836687051489901
  %168 = lshr i64 %167, 32
  %169 = xor i64 %168, %167
  %170 = and i64 %169, %19
  %171 = icmp slt i64 %170, 0
  %172 = select i1 %171, i64 %10, i64 0
  %173 = getelementptr i16, ptr %9, i64 %170
  %174 = getelementptr i16, ptr %173, i64 %172
  %175 = load i16, ptr %174, align 2
  %176 = icmp eq i16 %175, 0
  br i1 %176, label %134, label %124
177:
  %178 = phi i64 [ 0, %114 ], [ %147, %145 ]
  br label %31
179:
  br i1 %17, label %29, label %180
180:
  %181 = add nsw i64 %58, %53
  br label %182
182:
  %183 = phi i64 [ 0, %180 ], [ %184, %97 ]
  %184 = add nuw nsw i64 %183, 1
  br i1 %20, label %97, label %185
185:
  %186 = shl i64 %183, 3
  %187 = add i64 %186, %22
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = lshr i64 %189, 4
  %191 = lshr i64 %189, 7
  %192 = and i64 %191, 33554431
  %193 = add i64 %181, %192
  %194 = mul i64 %183, %8
  %195 = getelementptr i16, ptr %6, i64 %194
  %196 = and i64 %190, 7
  br label %197
197:
  %198 = phi i64 [ 0, %185 ], [ %199, %197 ]
  %199 = add nuw nsw i64 %198, 1
  %200 = mul nuw nsw i64 %198, %52
  %201 = add i64 %193, %200
  %202 = getelementptr i16, ptr %195, i64 %198
  %203 = load i16, ptr %202, align 2
  %204 = zext i16 %203 to i64
  %205 = shl nuw nsw i64 %204, %196
  %206 = inttoptr i64 %201 to ptr
  %207 = load i64, ptr %206, align 1
  %208 = or i64 %205, %207
  store i64 %208, ptr %206, align 1
  %209 = icmp eq i64 %8, %199
  br i1 %209, label %97, label %197
210:
  ret i64 0
}
define noundef i64 @unpack(i64 %0, i64 %1, i64 %2, ptr writeonly %3, i64 %4, i64 %5) nounwind {
  %7 = icmp slt i64 %4, 1
  br i1 %7, label %67, label %8
8:
  %9 = inttoptr i64 %0 to ptr
  %10 = add i64 %0, 16
  %11 = icmp slt i64 %5, 1
  br label %14
12:
  %13 = icmp eq i64 %16, %4
  br i1 %13, label %67, label %14
14:
  %15 = phi i64 [ 0, %8 ], [ %16, %12 ]
  %16 = add nuw nsw i64 %15, 1
  %17 = mul nsw i64 %15, %2
  %18 = add nsw i64 %17, %1
  %19 = load i64, ptr %9, align 8
  %20 = ashr i64 %18, %19
  %21 = shl i64 %20, 3
  %22 = add i64 %10, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %24
  %29 = shl nsw i64 -1, %19
  %30 = xor i64 %29, -1
  %31 = and i64 %18, %30
  %32 = inttoptr i64 %24 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = mul nsw i64 %33, %31
  %35 = add nsw i64 %28, %34
  br i1 %11, label %12, label %36
36:
  %37 = add i64 %24, 16
  %38 = mul i64 %15, %5
  %39 = getelementptr i64, ptr %3, i64 %38
  br label %40
40:
  %41 = phi i64 [ 0, %36 ], [ %42, %40 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 3
  %44 = add i64 %37, %43
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = ashr i64 %46, 32
  %48 = lshr i64 %46, 7
  %49 = and i64 %48, 33554431
  %50 = add nsw i64 %35, %49
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 1
  %53 = lshr i64 %46, 4
  %54 = and i64 %53, 7
  %55 = ashr i64 %52, %54
  %56 = and i64 %46, 15
  %57 = shl nsw i64 -1, %56
  %58 = xor i64 %57, -1
  %59 = and i64 %55, %58
  %60 = add nsw i64 %59, %47
  %61 = shl nsw i64 %60, 3
  %62 = add i64 %61, %24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = getelementptr i64, ptr %39, i64 %41
  store i64 %64, ptr %65, align 8
  %66 = icmp eq i64 %5, %42
  br i1 %66, label %12, label %40
67:
  ret i64 0
}
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
